/** Every link to a run records this. It increases when a protocol or a scenario changes its behavior. */
export const ENGINE_REVISION = 6;
