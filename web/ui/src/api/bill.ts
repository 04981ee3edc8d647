/** The pod time of clusters, shared out by use, and the budgets of roles. */
import { apiUrl, call } from './client.ts';

export interface BillMeasures {
  operations: number;
  busySeconds: number;
  podSeconds: number;
  estimatedIdleSeconds: number;
  coreSeconds: number;
  estimatedCost?: number | null;
}
export interface Bill {
  allUsers: boolean;
  currency?: string | null;
  total: BillMeasures;
  groups: { key: string; share: BillMeasures }[];
  omittedGroups: number;
}
export interface Budget {
  role: string;
  month: string;
  limit: number;
  unit?: string | null;
  used?: number | null;
  warnPercent: number;
  refuses: boolean;
  managed: boolean;
  state: 'OK' | 'WARNING' | 'EXHAUSTED' | 'NO_PRICE';
}
interface BudgetRequest {
  amount?: number;
  podHours?: number;
  warnPercent: number;
  refuse: boolean;
}
type BillQuery = Record<string, string>;

const request = call as <T>(operation: string, args: object) => Promise<T>;

export const POD_HOURS = 'pod-hours';

export const loadBill = (query: BillQuery) => request<Bill>('GET /bill', { query });
export const billCsvUrl = (query: BillQuery) => apiUrl('/bill/csv', {}, query);
export const listBudgets = () => request<Budget[]>('GET /budgets', {});
export const saveBudget = (role: string, body: BudgetRequest) =>
  request('PUT /budgets/{role}', { path: { role }, body });
export const deleteBudget = (role: string) => request('DELETE /budgets/{role}', { path: { role } });
