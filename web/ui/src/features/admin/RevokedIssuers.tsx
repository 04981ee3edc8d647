/** Marks a token that has outlived the access of its issuers, who may know its secret. */
export function RevokedIssuers({ names }: { names: readonly string[] }) {
  if (names.length === 0) return null;
  return (
    <span
      className="tag warn"
      title="The issuer may know this token. If in doubt, revoke it and send a new sign-in link."
    >
      token from revoked issuer: {names.join(', ')}
    </span>
  );
}
