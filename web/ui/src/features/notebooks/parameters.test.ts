import { expect, it } from 'vitest';
import { normalize } from './notebook.ts';

it('keeps the empty default of a text parameter, which is not NULL', () => {
  const { parameters } = normalize({
    title: 'Search',
    warehouseRef: { name: 'local' },
    cells: [],
    parameters: [
      { name: 'prefix', type: 'Text', default: '' },
      { name: 'least', type: 'Number', default: '' },
    ],
  });

  expect(parameters?.map((parameter) => parameter.default)).toEqual(['', undefined]);
});
