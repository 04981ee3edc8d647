import { structuredApi } from '../../api/structured.ts';
import { Download } from '../../ui/icons.ts';
import { Menu } from '../../ui/Menu.tsx';
import { usesECharts } from '../charts/build.ts';
import type { RenderSpec, ResultData } from '../charts/data.ts';
import { useDownload } from '../dashboards/useDownload.tsx';
import { type QueryContext, requestOf } from './context.ts';

const FILES = ['CSV', 'Excel', 'PNG', 'SVG'] as const;

interface DownloadMenuProps {
  spec: RenderSpec;
  data: ResultData;
  context: QueryContext;
}

/** Downloads an unsaved chart as an image, or all rows of its query as a file that the server writes. */
export function DownloadMenu({ spec, data, context }: DownloadMenuProps) {
  const download = useDownload();
  const save = async (type: (typeof FILES)[number]) => {
    const files = await import('../charts/download.ts');
    const request = requestOf(spec, context);
    if (type === 'PNG' || type === 'SVG') await files.saveChart(type, spec, data);
    else files.saveRows(type, spec, await structuredApi.file(type, request, spec.title));
  };
  return (
    <>
      {download.pending && (
        <span className="sm mut" role="status">
          Preparing the download
        </span>
      )}
      <Menu
        label="Download"
        button={<Download size={14} aria-hidden="true" />}
        buttonClass="btn ghost small icon"
        items={FILES.filter((type) => type === 'CSV' || type === 'Excel' || usesECharts(spec.type)).map(
          (type) => ({
            label: `Download ${type}`,
            run: () => download.start(() => save(type)),
          }),
        )}
      />
      {download.failure}
    </>
  );
}
