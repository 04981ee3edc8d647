package dev.weir.meta.service;

import dev.weir.meta.raft.ConditionalWrite;
import dev.weir.meta.state.RecordParser;
import dev.weir.meta.state.StateKeys;
import dev.weir.meta.state.StateView;
import dev.weir.meta.state.v1.TokenRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Revokes tokens together with their descendants. A descendant that is exempt moves to its nearest
 * remaining ancestor. It and its own descendants record the users of the revoked ancestors, who may
 * know their secrets.
 */
final class TokenRevocation {
  /** Identifies the tokens of invitations among the records without the field {@code invited}. */
  private static final String INVITED_LABEL = "Personal sign-in token";

  /** A stored token. */
  record Token(String id, TokenRecord record) {
    boolean belongsTo(String principal) {
      return record.getPrincipal().equals(principal);
    }

    boolean invited() {
      return record.hasInvited() ? record.getInvited() : record.getLabel().equals(INVITED_LABEL);
    }
  }

  /**
   * A token to decide on.
   *
   * @param parentId its nearest remaining ancestor; empty if there is none
   * @param issuers the users of its revoked ancestors
   * @param invited whether it is, or would replace, the token of an invitation
   */
  private record Visit(Token token, String parentId, Set<String> issuers, boolean invited) {
    boolean lostParent() {
      return !parentId.equals(token.record().getParentId());
    }
  }

  private TokenRevocation() {}

  /**
   * Adds a revocation to {@code write}.
   *
   * @param selected the tokens to revoke
   * @param exempt the tokens that are not revoked with their parent
   */
  static void extend(
      ConditionalWrite write,
      StateView view,
      String tenant,
      Predicate<Token> selected,
      Predicate<Token> exempt) {
    Map<String, Token> tokens = load(view, tenant);
    Map<String, List<Token>> children = new HashMap<>();
    Deque<Visit> pending = new ArrayDeque<>();
    for (Token token : tokens.values()) {
      String parentId = token.record().getParentId();
      if (tokens.containsKey(parentId)) {
        children.computeIfAbsent(parentId, id -> new ArrayList<>()).add(token);
      } else {
        pending.add(new Visit(token, parentId, Set.of(), token.invited()));
      }
    }
    while (!pending.isEmpty()) {
      Visit visit = pending.poll();
      Token token = visit.token();
      List<Token> issued = children.getOrDefault(token.id(), List.of());
      if (selected.test(token) || (visit.lostParent() && !exempt.test(token))) {
        write
            .delete(StateKeys.token(tenant, token.id()))
            .delete(StateKeys.tokenByHash(token.record().getHash().toByteArray()));
        issued.forEach(child -> pending.add(belowRevoked(visit, child)));
      } else {
        if (!visit.issuers().isEmpty()) {
          write.put(StateKeys.token(tenant, token.id()), retained(visit));
        }
        issued.forEach(
            child -> pending.add(new Visit(child, token.id(), visit.issuers(), child.invited())));
      }
    }
  }

  private static Visit belowRevoked(Visit parent, Token child) {
    String issuer = parent.token().record().getPrincipal();
    Set<String> issuers = new TreeSet<>(parent.issuers());
    issuers.add(issuer);
    return new Visit(
        child,
        parent.parentId(),
        issuers,
        child.invited() || (parent.invited() && child.belongsTo(issuer)));
  }

  private static TokenRecord retained(Visit visit) {
    TokenRecord record = visit.token().record();
    Set<String> issuers = new TreeSet<>(visit.issuers());
    issuers.remove(record.getPrincipal());
    issuers.addAll(record.getRevokedIssuersList());
    return record.toBuilder()
        .setParentId(visit.parentId())
        .setInvited(visit.invited())
        .clearRevokedIssuers()
        .addAllRevokedIssuers(issuers)
        .build();
  }

  private static Map<String, Token> load(StateView view, String tenant) {
    Map<String, Token> tokens = new HashMap<>();
    for (StateView.Entry entry :
        view.scan(StateKeys.tokens(tenant), new byte[0], TokenStore.TOKENS_MAX)) {
      String id = StateKeys.nameOf(entry.key());
      tokens.put(id, new Token(id, RecordParser.parse(entry, TokenRecord.parser())));
    }
    return tokens;
  }
}
