import { polyline } from './polyline.ts';

interface SparklineProps {
  values: number[];
  width?: number;
  height?: number;
}

/** A decorative sparkline next to a number. */
export function Sparkline({ values, width = 72, height = 24 }: SparklineProps) {
  if (values.length < 2) return null;
  const points = polyline(values, width, height);
  return (
    <svg
      width={width}
      height={height}
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
      aria-hidden="true"
      className="spark"
    >
      <polygon points={`1,${height} ${points} ${width - 1},${height}`} fill="var(--cat-1)" opacity={0.12} />
      <polyline points={points} fill="none" stroke="var(--cat-1)" strokeWidth={1.4} strokeLinejoin="round" />
    </svg>
  );
}
