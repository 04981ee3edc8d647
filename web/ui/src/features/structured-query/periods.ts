export { describePeriod, periodOf } from '../../ui/relativePeriods.ts';
