/** Returns the width of a string in pixels. */
export type Measure = (text: string, size: number, bold: boolean) => number;

let widthOf: Measure = (text, size) => text.length * size * 0.55;

/** Replaces the estimate by the measurements of the browser or the server. */
export function setMeasure(measure: Measure) {
  widthOf = measure;
}

export const textWidth = (content: string, size = 12, bold = false) => widthOf(content, size, bold);

/** Returns the width of the longest of a chart's labels. */
export const widestLabel = (labels: string[], bold = false) =>
  Math.ceil(labels.reduce((most, label) => Math.max(most, widthOf(label, 11, bold)), 0));
