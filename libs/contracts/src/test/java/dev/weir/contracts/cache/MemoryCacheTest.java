package dev.weir.contracts.cache;

import java.time.InstantSource;

class MemoryCacheTest extends CacheContractTest {
  @Override
  protected CacheBackend open(long bytesMax, InstantSource time) {
    return new MemoryCacheBackend(bytesMax, time);
  }
}
