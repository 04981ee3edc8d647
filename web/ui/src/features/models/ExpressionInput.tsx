import { lazyComponent } from '../../ui/lazyComponent.tsx';
import type { ExpressionProps } from './ExpressionEditor.tsx';
import { Labeled } from './parts.tsx';

const ExpressionEditor = lazyComponent<ExpressionProps>(
  () => import('./ExpressionEditor.tsx').then((m) => m.ExpressionEditor),
  ({ value }) => <div className="expression mono">{value}</div>,
);

/** The labeled expression editor. CodeMirror is loaded only for models that need it. */
export const ExpressionInput = (props: ExpressionProps) => (
  <Labeled label="Expression" wide>
    <ExpressionEditor {...props} />
  </Labeled>
);
