/** What the page and the command line say of a wrong step that no run has turned into a violation. */
export const NO_HARM = 'A short search found none, but the protocol’s proof of safety depends on this rule.';
