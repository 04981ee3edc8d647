package dev.weir.engine.load;

import java.util.List;

/**
 * The input of a load.
 *
 * @param files the files, in the order in which they are loaded
 * @param notes warnings about the selection of the files
 */
public record LoadInput(List<LoadFile> files, List<String> notes) {}
