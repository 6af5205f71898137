import path from 'node:path';
import { expect, it } from 'vitest';
import { folderWith } from '../../../tools/testing/command-line.ts';
import { filesBelow, slashedPaths } from './paths.ts';

it('gives slashes for the drives and network shares of Windows', () => {
  const { join, relative, resolve } = slashedPaths(path.win32);
  expect(join('lessons', '.\\raft\\a.md')).toBe('lessons/raft/a.md');
  expect(resolve('C:\\My course', 'lessons')).toBe('C:/My course/lessons');
  expect(resolve(join('\\\\campus\\home', 'ada'), '../lin')).toBe('//campus/home/lin');
  expect(relative('c:\\parley', 'C:/parley/src/a.ts')).toBe('src/a.ts');
  expect(relative('D:\\parley', 'C:\\Temp\\a.md')).toBe('C:/Temp/a.md');
});

it('gives a path back as its system writes it', () => {
  expect([path.win32, path.posix].map((system) => slashedPaths(system).native('class/ada.ts'))).toEqual([
    'class\\ada.ts',
    'class/ada.ts',
  ]);
});

it('keeps a backslash in a name on other systems', () => {
  expect(slashedPaths(path.posix).join('class', 'ada\\raft.ts')).toBe('class/ada\\raft.ts');
});

it('lists the files below a folder in one order', () => {
  const folder = folderWith({ 'b.md': '', 'a/b/c.md': '', 'a2.md': '', 'Z.md': '' });
  expect(filesBelow(folder)).toEqual(['Z.md', 'a/b/c.md', 'a2.md', 'b.md']);
});
