package dev.weir.engine.execution.memory;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.HashMap;
import java.util.Map;

/**
 * The table through which one loaded library calls the functions of other libraries. The layouts
 * are those of 64-bit ELF in {@code elf.h} and glibc's {@code link.h}, the same on amd64 and arm64.
 */
final class ImportTable {
  private static final int RTLD_DL_LINKMAP = 2;
  private static final long DL_INFO_BYTES = 32;
  private static final long LINK_MAP_DYNAMIC_OFFSET = 16;
  private static final long DYNAMIC_ENTRY_BYTES = 16;
  private static final long RELOCATION_BYTES = 24;
  private static final long SYMBOL_BYTES = 24;
  private static final long DT_PLTRELSZ = 2;
  private static final long DT_STRTAB = 5;
  private static final long DT_SYMTAB = 6;
  private static final long DT_JMPREL = 23;

  private static final MemorySegment MEMORY = MemorySegment.NULL.reinterpret(Long.MAX_VALUE);

  private final long base;
  private final Map<Long, Long> dynamic = new HashMap<>();

  /** Finds the table of the library that defines {@code symbol}. */
  ImportTable(MemorySegment symbol) {
    long linkMap;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(ADDRESS);
      MemorySegment info = arena.allocate(DL_INFO_BYTES, Long.BYTES);
      if (Libc.DLADDR1.call(symbol.address(), info.address(), result.address(), RTLD_DL_LINKMAP)
          == 0) {
        throw new IllegalStateException("no library defines the symbol");
      }
      linkMap = result.get(JAVA_LONG, 0);
    }
    base = word(linkMap);
    long entry = word(linkMap + LINK_MAP_DYNAMIC_OFFSET);
    for (; word(entry) != 0; entry += DYNAMIC_ENTRY_BYTES) {
      dynamic.put(word(entry), word(entry + Long.BYTES));
    }
  }

  /** Makes this library, and no other, call {@code replacement} instead of a function. */
  void replace(String function, MemorySegment replacement) {
    long first = address(DT_JMPREL);
    for (long entry = first; entry < first + value(DT_PLTRELSZ); entry += RELOCATION_BYTES) {
      long symbol = address(DT_SYMTAB) + (word(entry + Long.BYTES) >>> 32) * SYMBOL_BYTES;
      if (MEMORY.getString(address(DT_STRTAB) + MEMORY.get(JAVA_INT, symbol)).equals(function)) {
        long slot = base + word(entry);
        Libc.makeWritable(slot);
        MEMORY.set(ADDRESS, slot, replacement);
        return;
      }
    }
    throw new IllegalStateException("the library does not import " + function);
  }

  /** The dynamic linker relocates these entries in place only where their section is writable. */
  private long address(long tag) {
    long value = value(tag);
    return value < base ? base + value : value;
  }

  private long value(long tag) {
    Long value = dynamic.get(tag);
    if (value == null) {
      throw new IllegalStateException("the library has no dynamic entry " + tag);
    }
    return value;
  }

  private static long word(long address) {
    return MEMORY.get(JAVA_LONG, address);
  }
}
