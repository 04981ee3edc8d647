package dev.weir.web.api.sharing;

import java.util.List;

/**
 * A model that an object uses, and that some of the object's recipients cannot open.
 *
 * @param title the slug if the caller cannot open the model either
 * @param inSql whether hand-written SQL names the model, which then fails for these recipients
 * @param everyone whether the object is visible to everyone, and the model is not
 * @param recipients the users and roles that cannot open the model, as grants to view it
 * @param managed whether a file, Git or the Kubernetes API manages the model
 * @param editable whether the caller may change the model's sharing
 */
public record UnsharedModel(
    String slug,
    String title,
    String owner,
    boolean inSql,
    boolean everyone,
    List<SharingGrant> recipients,
    boolean managed,
    boolean editable) {}
