/** Tells pre-votes from real vote requests. A program that has them begins with one, before any term has started. */
import type { OwnFields } from '../format.ts';
import type { OwnRequest, OwnTest } from '../reading/reader.ts';
import type { FieldMapping } from './names.ts';

export class VoteRequests {
  private readonly requests: readonly OwnRequest[];

  constructor(tests: readonly OwnTest[], mapping: FieldMapping) {
    this.requests = tests.flatMap(({ events }) =>
      events.filter(
        (event): event is OwnRequest & typeof event =>
          event.kind === 'send' && event.type === mapping.RequestVote.name,
      ),
    );
  }

  /** What the field holds in the first request. */
  firstValue(name: string): unknown {
    return this.requests[0]?.body[name];
  }

  /** The fields that could mark a pre-vote: they have two values at most, and stand for nothing else. */
  possibleMarks(mapping: FieldMapping): readonly string[] {
    const taken = (['term', 'lastLogIndex', 'lastLogTerm'] as const).map(
      (field) => mapping[`RequestVote.${field}`].name,
    );
    return mapping['RequestVote.preVote'].candidates.filter(
      (name) =>
        !taken.includes(name) &&
        new Set(this.requests.map(({ body }) => body[name])).size <= 2 &&
        !this.requests.every(({ body, from }) => body[name] === from),
    );
  }

  /** The test for a pre-vote, if the field `name` marks it. */
  markedBy(name: string | undefined): (body: OwnFields) => boolean {
    if (name === undefined) return () => false;
    const first = this.firstValue(name);
    const isFlag =
      typeof first !== 'string' && (/pre/i.test(name) || !this.requests.some(({ body }) => body[name]));
    return isFlag ? (body) => Boolean(body[name]) : (body) => body[name] === first;
  }
}
