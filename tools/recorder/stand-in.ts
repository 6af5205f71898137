/** Arranges the Go files of stand-in/ in each of the lab's layouts. */
import { readPackageFolder } from '../../src/cli/package-files.ts';

type GoFiles = Readonly<Record<string, string>>;

const separateProcesses: GoFiles = Object.fromEntries(
  [...readPackageFolder('tools/recorder/stand-in')].map(([path, text]) => [path, String(text)]),
);

const testerPackage: GoFiles = Object.fromEntries(
  Object.entries(separateProcesses)
    .filter(([path]) => path !== 'main/raft1d.go' && path !== 'tester1/process.go')
    .map(([path, text]) => [path, text.replace('tester.LaunchProcess', 'Launch')]),
);

const onePackage: GoFiles = Object.fromEntries(
  Object.entries(testerPackage).map(([path, text]) => [
    path.replace(/^(raft1|tester1)/, 'raft'),
    text.replace('package tester', 'package raft').replaceAll(/"standin\/tester1"|\btester\./g, ''),
  ]),
);

export const STAND_IN = { onePackage, testerPackage, separateProcesses };
