package dev.weir.meta.access;

import dev.weir.contracts.meta.v1.Policy;
import dev.weir.contracts.meta.v1.Privilege;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Computes policies on one table or view. Each grant is fitted to the columns before the grants are
 * combined: two roles that mask one column under different names would otherwise unmask it.
 *
 * @param formerNames the names before renames, whose row filters and masks remain an upper limit
 * @param columns called only if a row filter or mask applies; may block
 */
public record RelationPolicy(
    List<String> name, List<List<String>> formerNames, Supplier<ColumnHistory> columns) {
  /** Returns the intersection of the subjects' policies. */
  public Policy of(EffectiveAccess access) {
    return access.subjects().stream().map(this::of).reduce(PolicyCombiner::intersect).orElseThrow();
  }

  /** Returns the subject's policy. */
  public Policy of(Subject subject) {
    if (subject.principal().getAdmin()) {
      return PolicyCombiner.ADMIN;
    }
    Policy policy =
        combine(
            subject.grants().stream().filter(grant -> grant.object().covers(name)).toList(), name);
    if (!policy.getPrivilegesList().contains(Privilege.SELECT)) {
      return policy;
    }
    for (List<String> former : formerNames) {
      List<ResolvedGrant> grants =
          subject.grants().stream()
              .filter(
                  grant ->
                      grant.isBoundTo(name)
                          || (grant.object().covers(former) && !grant.isBoundTo(former)))
              .toList();
      if (grants.stream()
          .anyMatch(
              grant -> grant.restrictsOnly(former, name) || grant.restrictsOnly(name, former))) {
        Policy limit =
            combine(grants, former).toBuilder()
                .addAllPrivileges(policy.getPrivilegesList())
                .build();
        policy = PolicyCombiner.intersect(policy, limit);
      }
    }
    return policy;
  }

  /** A grant that does not fit shows nothing. The relation is closed if no SELECT grant remains. */
  private Policy combine(List<ResolvedGrant> grants, List<String> grantedName) {
    Policy declared = PolicyCombiner.of(grants);
    List<ResolvedGrant> selects =
        grants.stream().filter(grant -> grant.privileges().contains(Privilege.SELECT)).toList();
    if (selects.isEmpty() || !selects.stream().allMatch(ResolvedGrant::isRestricted)) {
      return declared;
    }
    List<ResolvedGrant> fitted = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (ResolvedGrant grant : selects) {
      GrantFit fit = new GrantFit(grant, grant.isBoundTo(name) ? name : grantedName, columns.get());
      fit.findProblem().ifPresentOrElse(problems::add, () -> fitted.add(fit.fitted()));
    }
    String origin =
        grantedName.equals(name)
            ? ""
            : ", in the policy on its former name " + new ObjectName(grantedName).text();
    return fitted.isEmpty()
        ? PolicyCombiner.close(declared, problems.getFirst() + origin)
        : PolicyCombiner.of(declared.getPrivilegesList(), fitted);
  }
}
