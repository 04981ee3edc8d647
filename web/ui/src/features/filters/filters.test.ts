import { describe, expect, it } from 'vitest';
import type { FilterChoice, FilterSpec } from '../../api/types.ts';
import { choiceText, describeChoices } from './filterLabels.ts';
import { choiceOfText, choiceToText } from './filterText.ts';

const city: FilterSpec = { name: 'city', title: 'City', type: 'Values', targets: [] };
const day: FilterSpec = { name: 'day', type: 'DateRange', targets: [] };

describe('the text of a filter value in a report', () => {
  it.each<[FilterSpec, FilterChoice, string]>([
    [city, { values: ['ORD', 'not set'] }, 'ORD,not set'],
    [city, { values: ['Portland, OR'] }, '["Portland, OR"]'],
    [city, { values: [null, '', ' a'] }, '[null,""," a"]'],
    [city, { values: ['["a"]'] }, '["[\\"a\\"]"]'],
    [city, { values: ['TX'], exclude: true }, 'not ["TX"]'],
    [city, { values: [] }, '[]'],
    [day, { min: 'month-1m' }, 'month-1m..'],
    [day, {}, '..'],
  ])('should round-trip %#', (filter, choice, text) => {
    expect(choiceToText(filter, choice)).toBe(text);
    expect(choiceOfText(filter, text)).toEqual(choice);
  });
});

it('should label excluded values', () => {
  const choice = { values: ['A', 'B'], exclude: true };
  expect(choiceText(city, choice)).toBe('not A, B');
  expect(describeChoices([city], { city: choice })).toBe('City other than A or B');
});
