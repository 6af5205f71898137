/** The quorum systems that a step can draw instead of the network. */
export const QUORUM_DIAGRAM = /^(weights:[1-9](\+[1-9]){1,8}|grid:([2-9]|10)x([2-9]|10))$/;
