/** The allow-lists of chart settings that need no translation. Based on the control panels of Superset 6.1. */

const wordSet = (text: string) => new Set(text.trim().split(/\s+/));

/** Keys that identify the saved chart or are Superset's bookkeeping. They do not affect the chart. */
const METADATA = wordSet(`
  cache_timeout chart_id dashboardId dashboards datasource queryFields slice_id slice_name temporal_columns_lookup
  time_range_endpoints viz_type`);

/** Settings that affect only colors, labels, sizes, number formats, display order or interaction. */
const APPEARANCE = wordSet(`
  align_pn allow_rearrange_columns allow_render_html autozoom bottom_margin canvas_image_rendering cell_padding
  cell_radius cell_size colOrder color_by color_picker color_pn color_scheme color_scheme_domain column_config
  combineMetric compare_suffix conditional_formatting currency_format date_format domain_granularity donut emit_filter
  force_timestamp_formatting include_search innerRadius label_colors label_line label_position label_template label_type
  labels_outside left_margin line_interpolation linear_color_scheme logAxis logXAxis logYAxis map_label_colors
  mapbox_style markerEnabled markerSize max_bubble_size max_radius min_radius minorSplitLine minorTicks multiplier
  normalize_across normalized number_format only_total opacity outerRadius page_length percent_calculation_type
  percentage_threshold point_unit reduce_x_ticks rich_tooltip roseType rowOrder send_time_range seriesType
  server_page_length server_pagination shared_label_colors show_bar_value show_brush show_cell_bars show_controls
  show_extra_controls show_labels show_labels_threshold show_legend show_markers show_metric_name show_perc
  show_percentage show_timestamp show_tooltip_labels show_trend_line show_upper_labels show_value show_values
  sort_series_ascending sort_series_type sort_x_axis sort_y_axis start_y_axis_at_zero steps table_filter
  table_timestamp_format time_format time_range_fixed time_shift_color treemap_ratio truncateXAxis truncateYAxis
  truncate_metric valueFormat value_bounds viewport x_axis_sort_series x_axis_sort_series_ascending x_log_scale
  x_ticks_layout xscale_interval y_log_scale yscale_interval zoomable`);
const APPEARANCE_PATTERN =
  /^(legend|tooltip|showTooltip|show_[xy]_axis)|_font_size$|^[xy]_?axis_?(bounds|forma|label|number_?format|showminmax|time_?format|title|force_?categorical)/i;

/**
 * Settings that apply only to certain chart types, whose translators read them. Superset keeps such settings
 * when a chart's type is changed but ignores them, so an unread one can be dropped safely.
 */
const TYPE_SPECIFIC = wordSet(`
  all_columns compare_lag country_fieldtype entity limit markup_type min_periods order_bars order_by_cols order_desc
  percent_metric_calculation rolling_periods show_bubbles show_empty_columns time_grain_sqla x_axis_sort_asc`);

/**
 * Settings that have no effect on their own and need no report. Each depends on another setting, which is
 * reported, or on a Jinja template, which is rejected.
 */
const DEPENDENT_PATTERN =
  /^(comparison_type|resample_method|start_date_offset|url_params|forecast(?!Enabled).*|matrixify_(?!enable).*)$/;

export type SettingKind = 'metadata' | 'appearance' | 'inactive' | 'unknown';

/**
 * Classifies a chart setting that the translation did not read. An `unknown` setting may change the chart's
 * numbers.
 */
export function classifySetting(key: string): SettingKind {
  if (METADATA.has(key)) return 'metadata';
  if (APPEARANCE.has(key) || APPEARANCE_PATTERN.test(key)) return 'appearance';
  return TYPE_SPECIFIC.has(key) || DEPENDENT_PATTERN.test(key) ? 'inactive' : 'unknown';
}

/** Top-level keys of a chart file that do not affect its result. */
export const CHART_FILE_KEYS = wordSet(`
  cache_timeout certification_details certified_by dataset_uuid external_url is_managed_externally params
  query_context slice_name tags uuid version viz_type`);

/** Keys of a dataset file that are translated or do not affect a chart's result. */
export const DATASET_KEYS = wordSet(`
  always_filter_main_dttm cache_timeout catalog columns currency_code_column data_file database_uuid default_endpoint
  description external_url extra fetch_values_predicate filter_select_enabled folders is_managed_externally
  main_dttm_col metrics normalize_columns params schema sql table_name template_params uuid version`);

/** Keys of a dashboard file and of its `metadata` that are translated, or are bookkeeping or colors. */
export const DASHBOARD_KEYS = wordSet(`
  certification_details certified_by chart_configuration color_namespace color_scheme color_scheme_domain
  dashboard_title description expanded_slices external_url filter_bar_orientation global_chart_configuration
  import_time is_managed_externally label_colors map_label_colors metadata native_filter_configuration position
  published refresh_frequency remote_id shared_label_colors show_native_filters slug stagger_refresh stagger_time uuid
  version`);

/** Keys of a native filter and of its `controlValues` that are translated, or are bookkeeping or appearance. */
export const FILTER_KEYS = wordSet(`
  chartsInScope controlValues creatable defaultDataMask defaultToFirstItem description filterType id inverseSelection
  multiSelect name requiredFirst scope searchAllOptions sortAscending tabsInScope targets type`);
