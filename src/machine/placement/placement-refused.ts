/**
 * This machine cannot provide the requested placement, or the request is malformed. The message is one sentence for
 * users.
 */
export class PlacementRefused extends Error {
  override readonly name = 'PlacementRefused';
  /** The message without the fix, for placements that the user did not request. */
  readonly reason: string;

  /** @param cure - how to fix it, with a full stop; omitted if `finding` is a complete sentence. */
  constructor(finding: string, cure?: string) {
    super(cure === undefined ? finding : `${finding}: ${cure}`);
    this.reason = cure === undefined ? finding : `${finding}.`;
  }
}
