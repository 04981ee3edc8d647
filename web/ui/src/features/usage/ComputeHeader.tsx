import { type ReactNode, useEffect } from 'react';
import { Link } from 'wouter';

const TABS = [
  { path: '/compute', title: 'Clusters' },
  { path: '/usage', title: 'Usage' },
] as const;

interface ComputeHeaderProps {
  tab: (typeof TABS)[number]['title'];
  children?: ReactNode;
}

/** The header of the cluster and usage pages. */
export function ComputeHeader({ tab, children }: ComputeHeaderProps) {
  useEffect(() => {
    document.title = `${tab} · Weir`;
  }, [tab]);
  return (
    <header className="page-head">
      <div className="crumb">
        <h1>Compute</h1>
      </div>
      <nav className="tabs" aria-label="Compute">
        {TABS.map(({ path, title }) => (
          <Link key={path} href={path} aria-current={title === tab ? 'page' : undefined}>
            {title}
          </Link>
        ))}
      </nav>
      <span className="grow" />
      {children}
    </header>
  );
}
