import { describe, expect, it } from 'vitest';
import { checkImports } from './imports.mjs';

describe('the import rules', () => {
  it('should accept imports of lower layers and of features without a cycle', () => {
    const sources = {
      'api/client.ts': 'fetch(url);',
      'ui/Note.tsx': "import { WeirError } from '../api/client.ts';",
      'features/a/A.tsx': "import '../b/B.tsx';\nimport '../c/c.css';\nquery.refetch();",
      'features/b/B.tsx': "import { C } from '../c/C.tsx';\nimport { Note } from '../../ui/Note.tsx';",
      'app/App.tsx': "lazy(() => import('../features/a/A.tsx'));",
    };
    expect(checkImports(sources)).toEqual([]);
  });

  it('should reject an import of a higher layer', () => {
    expect(checkImports({ 'ui/Note.tsx': "import type { A } from '../features/a/A.tsx';" })).toEqual([
      'ui/Note.tsx imports features/a/A.tsx, which is in a higher layer.',
    ]);
  });

  it('should reject a cycle through static, dynamic and CSS imports', () => {
    const [violation] = checkImports({
      'features/a/A.tsx': "import {\n  B,\n} from '../b/B.tsx';",
      'features/b/Other.tsx': "await import('../c/C.tsx');",
      'features/c/C.tsx': "import '../a/a.css';",
    });
    expect(violation).toContain('a -> b -> c -> a');
    expect(violation).toContain('features/b/Other.tsx imports features/c/C.tsx');
  });

  it.each(['window.fetch(url)', 'new WebSocket(url)', 'new EventSource(url)', 'new XMLHttpRequest()'])(
    'should reject %s outside api',
    (call) => expect(checkImports({ 'features/a/a.ts': call })).toHaveLength(1),
  );
});
