/** The virtual modules that `tools/vite/lessons.ts` generates from `lessons/`. */
declare module 'virtual:lessons' {
  /** All lessons by id. */
  // eslint-disable-next-line @typescript-eslint/consistent-type-imports -- an ambient module cannot import
  export const lessons: Readonly<Record<string, import('./catalog.ts').LessonEntry>>;
}
declare module 'virtual:course' {
  /** The topics, lesson summaries and learning paths. */
  // eslint-disable-next-line @typescript-eslint/consistent-type-imports -- an ambient module cannot import
  export const course: import('./catalog.ts').CoursePlan;
}
