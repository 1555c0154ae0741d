/** One line of a report. All of it is plain text, which can contain words of the monitored systems. */
export interface Line {
  /** `Enlarge the root disk of infra/mail` */
  readonly text: string;
  /** A few words: `by 9 Jan`, `14 min`, `99.95 %`. */
  readonly value: string;
  /** `8.6 of 10 GiB, full in 12 days`. Can be empty. */
  readonly detail: string;
}

/** The main points of a report, in words. The lists are complete, so a message must shorten them. */
export interface Digest {
  /** `Two outages, 15 minutes in all. Five things to do.` */
  readonly sentence: string;
  /** `Week 52, 21 to 27 December` */
  readonly period: string;
  /** `monitored for all 168 hours` */
  readonly coverage: string;
  /** The most urgent first. */
  readonly todo: readonly Line[];
  readonly figures: readonly Line[];
  /** The longest first. */
  readonly outages: readonly Line[];
}
