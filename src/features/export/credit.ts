/** The line that every exported picture and video carries. */
export const CREDIT = 'Made with Parley · MIT license';
