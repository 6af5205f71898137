/**
 * Vitest turns every use of an import into a call of a getter, which slows down the simulator. A test tier therefore
 * lets Node.js load those layers. Other runs do not, because Vitest could then not tell which tests a change affects.
 */

/** These layers import only each other, so no module is loaded both ways. */
export const SIMULATOR_MODULES =
  /\/src\/(engine|protocols|api|simulator|course|playback\/(player|lab|links)|features\/\w+\/logic)\/(?!.*\.test\.).*\.ts$/;
