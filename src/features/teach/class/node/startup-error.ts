/** The server cannot start because of its journal or its Redis. The message tells the user what to do. */
export class StartupError extends Error {}
