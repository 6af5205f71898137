/** The limits of the class server. docs/reference/class-server.md lists them. */

export const CLASS_LIMITS = {
  messageBytes: 100_000,
  /** For each connection, in ten seconds. */
  messages: 100,
  /** For each address, in a minute. A whole class may share one address, and reconnect at once. */
  connects: 20_000,
  connections: 10_000,
  rooms: 200,
  roomHours: 12,
  /** Connected to a room at the same time. */
  phones: 5000,
  /** The phones that a room remembers, the votes in one round, and the attacks on one challenge. Phones that have left count too. */
  voters: 20_000,
  /** A seat that is not renewed for this long is free, because its server has probably failed. */
  seatSeconds: 90,
  polls: 200,
  challenges: 200,
  /** The characters of the different attacks on one challenge that the lecturer gets. */
  attackText: 1_000_000,
  /** Votes and other records in all rooms of a server without Redis. */
  records: 1_000_000,
};

export type ClassLimits = Readonly<typeof CLASS_LIMITS>;
