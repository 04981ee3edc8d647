import { duration, locale } from '../../ui/format.ts';

/** Formats a cost. One below a hundredth has two significant digits instead of being shown as zero. */
export function costText(amount: number, currency: string): string {
  const digits = amount > 0 && amount < 0.01 ? { maximumSignificantDigits: 2 } : {};
  return new Intl.NumberFormat(locale(), { style: 'currency', currency, ...digits }).format(amount);
}

/** Formats a price with all of its digits. */
export const priceText = ({ cpuHour, currency }: { cpuHour: number; currency: string }) =>
  new Intl.NumberFormat(locale(), { style: 'currency', currency, maximumFractionDigits: 20 }).format(cpuHour);

export const cpuText = (seconds: number) => (seconds === 0 ? '0 s' : duration(seconds * 1000));

/** Converts a slug to `namespace/name`, which identifies the origin of a query. */
export const originName = (slug: string) => (slug.includes('~') ? slug.replace('~', '/') : `default/${slug}`);
