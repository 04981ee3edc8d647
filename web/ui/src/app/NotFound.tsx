import { Link } from 'wouter';

export function NotFound() {
  return (
    <div className="page-body">
      <h1 className="sr">Not found</h1>
      <p>
        This page does not exist. <Link href="/">Go to the home page</Link>.
      </p>
    </div>
  );
}
