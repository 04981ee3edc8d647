import { createContext, type ReactNode, useContext, useState } from 'react';
import { type ColorMemory, newColorMemory } from './colors.ts';

const Memory = createContext<ColorMemory | null>(null);

/** Gives a value the same color in all charts below it, for as long as it is mounted. */
export function SeriesColorScope({ children }: { children: ReactNode }) {
  const [memory] = useState(newColorMemory);
  return <Memory value={memory}>{children}</Memory>;
}

/** Returns the color memory of the enclosing scope, or else one of the calling component. */
export function useColorMemory(): ColorMemory {
  const [own] = useState(newColorMemory);
  return useContext(Memory) ?? own;
}
