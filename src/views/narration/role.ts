/** A role with its epoch: `leader of term 2`, `follower in term 2`. */
export const describeRole = (role: string, clock: string, crowned: boolean): string =>
  clock === '' ? role : `${role} ${crowned ? 'of' : 'in'} ${clock}`;
