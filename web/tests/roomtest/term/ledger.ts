// The independent account of a term: who is who, what each row sent and handed in, and what the teacher wrote. It uses no product code.

export interface Submission {
  readonly text: string;
  readonly points: number;
  readonly late: boolean;
  readonly row: Row;
}

export interface Comment {
  readonly homework: Homework;
  readonly text: string;
  /** The text of its submission, or "" if it stands alone. */
  readonly about: string;
  readonly row: Row;
  released: boolean;
}

/** One device's entry in the roster. */
export class Row {
  /** Every text that its device has sent to the server. */
  readonly sent = new Set<string>();
  mergedInto: Row | undefined;

  constructor(readonly id: string, readonly key: string) {}

  get student(): Row {
    return this.mergedInto?.student ?? this;
  }
}

export class Homework {
  closed = false;
  /** Oldest first. */
  readonly submissions: Submission[] = [];
  /** The submissions whose grades have been released, in that order. */
  readonly released: Submission[] = [];

  constructor(readonly id: string, readonly work: string) {}

  of(student: Row): Submission[] {
    return this.submissions.filter(({ row }) => row.student === student);
  }

  /** Handing in the same text again changes nothing. */
  handIn(row: Row, text: string, points: number): void {
    if (this.of(row.student).at(-1)?.text !== text) this.submissions.push({ text, points, late: this.closed, row });
  }

  last(student: Row, late: boolean): Submission | undefined {
    return this.of(student).findLast((s) => s.late === late);
  }

  lastReleased(student: Row): Submission | undefined {
    return this.released.findLast(({ row }) => row.student === student);
  }

  /** The one that counts comes first. */
  current(student: Row): Submission[] {
    return [false, true].flatMap((late) => this.last(student, late) ?? []);
  }
}

export class Ledger {
  readonly rows: Row[] = [];
  readonly homework: Homework[] = [];
  /** Oldest first. */
  readonly comments: Comment[] = [];

  get students(): Row[] {
    return this.rows.filter((row) => !row.mergedInto);
  }

  rowsOf(student: Row): Row[] {
    return this.rows.filter((row) => row.student === student);
  }

  commentsOf(student: Row, homework: Homework): Comment[] {
    return this.comments.filter((c) => c.homework === homework && c.row.student === student);
  }

  release(homework: Homework): void {
    for (const student of this.students) {
      const comments = this.commentsOf(student, homework), [counted] = homework.current(student);
      for (const comment of comments) comment.released ||= comment === comments.findLast(({ about }) => about === comment.about);
      // If another of the student's rows has the grade for the same text, there is nothing to release.
      if (counted && counted.text !== homework.lastReleased(student)?.text) homework.released.push(counted);
    }
  }
}
