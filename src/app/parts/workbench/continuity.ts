/** What keeps a lesson on one stage. It loads as one file, because hosts limit the number of a site's files. */
export { withLeftOut } from './left-out-messages.ts';
export { Rewind } from './Rewind.tsx';
export { needsRoom, PairSwitch, ROOMY, RunSwitch } from './RunSwitch.tsx';
