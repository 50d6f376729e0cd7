/** The private network namespace in which real servers are recorded and partitioned. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';

const PREFIX = 'slotscope-';

function ip(...args: readonly string[]): string {
  return execFileSync('ip', args, { encoding: 'utf8' });
}

export function isInNamespace(): boolean {
  return ip('netns', 'identify').startsWith(PREFIX);
}

/** Runs this program again in a new namespace that has only loopback, and returns its exit code. */
export async function rerunInNamespace(): Promise<number> {
  const name = `${PREFIX}${process.pid}`;
  ip('netns', 'add', name);
  try {
    ip('-n', name, 'link', 'set', 'lo', 'up');
    const program = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
    const child = spawn('ip', ['netns', 'exec', name, ...program], { stdio: 'inherit' });
    for (const signal of ['SIGINT', 'SIGTERM'] as const)
      process.on(signal, () => child.kill(signal));
    const [code] = (await once(child, 'close')) as [number | null];
    return code ?? 1;
  } finally {
    ip('netns', 'delete', name);
  }
}

/** Adds (`-A`) or deletes (`-D`) rules that drop the matching packets, all at the same moment. */
export async function setDropRules(action: '-A' | '-D', matches: readonly string[]): Promise<void> {
  const rules = matches.map((match) => `${action} INPUT ${match} -j DROP\n`);
  const child = spawn('iptables-restore', ['--noflush'], { stdio: ['pipe', 'ignore', 'inherit'] });
  child.stdin.end(`*filter\n${rules.join('')}COMMIT\n`);
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`iptables-restore exited with ${code}`);
}
