/** The pod time of clusters, shared out by use, and the budgets of roles. */
import { apiUrl, call } from './client.ts';
import type { BudgetRequest } from './schema.ts';

export type { BillMeasures, BillResponse as Bill, BudgetUse as Budget } from './schema.ts';

type BillQuery = Record<string, string>;

export const POD_HOURS = 'pod-hours';

export const loadBill = (query: BillQuery) => call('GET /bill', { query });
export const billCsvUrl = (query: BillQuery) => apiUrl('/bill/csv', {}, query);
export const listBudgets = () => call('GET /budgets', {});
export const saveBudget = (role: string, body: BudgetRequest) =>
  call('PUT /budgets/{role}', { path: { role }, body });
export const deleteBudget = (role: string) => call('DELETE /budgets/{role}', { path: { role } });
