package dev.weir.web.draft;

import java.io.IOException;
import java.util.Set;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.ObjectDatabase;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.util.FS;

/**
 * An in-memory repository that can push after a shallow fetch. JGit's own reader reports no shallow
 * commits, so a push would look for parents that were not fetched.
 */
final class ShallowRepository extends InMemoryRepository {
  ShallowRepository() {
    super(new DfsRepositoryDescription());
  }

  @Override
  public FS getFS() {
    return FS.DETECTED;
  }

  @Override
  public ObjectReader newObjectReader() {
    ObjectDatabase objects = getObjectDatabase();
    ObjectReader reader = objects.newReader();
    return new ObjectReader.Filter() {
      @Override
      protected ObjectReader delegate() {
        return reader;
      }

      @Override
      public Set<ObjectId> getShallowCommits() throws IOException {
        return objects.getShallowCommits();
      }
    };
  }
}
