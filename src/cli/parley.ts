#!/usr/bin/env node
/** The `parley` executable. */
import { main } from './main.ts';

// A closed pipe, as in `parley explore raft | head`, is not a failure.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

process.exitCode = await main(process.argv.slice(2));
