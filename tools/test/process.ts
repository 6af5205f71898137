/** Runs one stage's command, and can stop it together with everything that it started. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import type { CommandLine } from '../programs.mjs';
import { watchCpu } from './cpu.ts';

/** A command that takes longer is assumed to hang. All browser tests take about an hour on two idle cores. */
const LIMIT_MINUTES = 150;

const isWindows = process.platform === 'win32';
const running = new Set<ChildProcess>();

export interface Outcome {
  readonly code: number;
  readonly output: string;
  readonly cpuSeconds: number;
  readonly wasInterrupted: boolean;
}

/** The time that an interrupted command gets to stop its servers and write its report. */
const GRACE_MS = 30_000;

function stop({ pid }: ChildProcess, signal: NodeJS.Signals = 'SIGKILL'): void {
  if (pid === undefined) return;
  try {
    if (isWindows) spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
    else process.kill(-pid, signal);
  } catch {
    // The process has already exited.
  }
}

export const stopAll = (): void => running.forEach((child) => stop(child));

/** Never rejects. `onOutput` gets each piece of stdout and stderr. After `allowedMs`, the command is interrupted. */
export function runCommand(
  [command, args]: CommandLine,
  env: Readonly<Record<string, string>>,
  onOutput: (text: string) => void,
  allowedMs = LIMIT_MINUTES * 60_000,
): Promise<Outcome> {
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      // A process group of its own lets `stop` reach its descendants.
      detached: !isWindows,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, FORCE_COLOR: '0', NO_COLOR: '1', CI: '1', ...env },
    });
    running.add(child);
    const cpu = watchCpu(child.pid ?? -1);
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        output += text;
        onOutput(text);
      });
    let wasInterrupted = false;
    let limit = setTimeout(() => {
      wasInterrupted = true;
      output += `\nStopped after ${(allowedMs / 60_000).toFixed(1)} minutes.`;
      stop(child, 'SIGINT');
      limit = setTimeout(() => stop(child), GRACE_MS);
    }, allowedMs);
    const done = (code: number | null): void => {
      clearTimeout(limit);
      running.delete(child);
      resolve({ code: code ?? 1, output, cpuSeconds: cpu(), wasInterrupted });
    };
    child.on('error', (error) => {
      output += String(error);
      done(1);
    });
    child.on('close', done);
  });
}
