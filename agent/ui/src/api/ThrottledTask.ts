/** Runs a task when triggered. Runs never overlap, and they start at least `pace` milliseconds apart. */
export class ThrottledTask {
    private readonly ending = new AbortController();
    private timer: ReturnType<typeof setTimeout> | undefined;
    private isBusy = false;
    /** Whether it was triggered during the current run. */
    private isPending = false;
    private last: number;

    constructor(
        private readonly work: (signal: AbortSignal) => Promise<unknown>,
        public pace: number,
        delay: number,
    ) {
        this.last = performance.now() + delay - pace;
    }

    trigger(): void {
        if (this.isBusy) {
            this.isPending = true;
        } else if (!this.ending.signal.aborted) {
            this.timer ??= setTimeout(() => void this.run(), Math.max(0, this.last + this.pace - performance.now()));
        }
    }

    end(): void {
        clearTimeout(this.timer);
        this.ending.abort();
    }

    private async run(): Promise<void> {
        this.timer = undefined;
        this.last = performance.now();
        this.isBusy = true;
        await this.work(this.ending.signal);
        this.isBusy = false;
        if (this.isPending) {
            this.isPending = false;
            this.trigger();
        }
    }
}
