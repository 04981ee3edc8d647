// Runs child processes, and ends them when the runner exits.
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { ROOT } from './project.mjs';

/** The time to wait for a process's last output. A server that a test has leaked may hold the pipe open forever. */
const DRAIN_MILLIS = 5000;

/**
 * Runs a command in the repository's root and returns its exit status.
 * @param {string[]} command @param {(line: string) => void} onLine
 * @returns {Promise<number>}
 */
export function execute([program, ...args], onLine = console.log) {
  const child = spawn(program, args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'pipe'] });
  const kill = () => child.kill();
  process.on('exit', kill);
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input }).on('line', onLine);
    child.on('exit', () => setTimeout(() => input.destroy(), DRAIN_MILLIS).unref());
  }
  return new Promise((resolve, reject) => {
    child.on('error', reject).on('close', (status) => {
      process.off('exit', kill);
      resolve(status ?? 1);
    });
  });
}
