import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ThrottledTask } from './ThrottledTask';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('runs immediately, then only after the interval', async () => {
    const work = vi.fn(async () => undefined);
    const task = new ThrottledTask(work, 1000, 0);
    task.trigger();
    await vi.advanceTimersByTimeAsync(0);
    expect(work).toHaveBeenCalledTimes(1);
    task.trigger();
    task.trigger();
    await vi.advanceTimersByTimeAsync(999);
    expect(work).toHaveBeenCalledTimes(1);
    await vi.advanceTimersByTimeAsync(1);
    expect(work).toHaveBeenCalledTimes(2);
    await vi.advanceTimersByTimeAsync(5000);
    expect(work).toHaveBeenCalledTimes(2);
});

it('waits for a slow run and runs once more if triggered during it', async () => {
    let finish = () => {};
    const work = vi.fn(() => new Promise<void>((resolve) => (finish = resolve)));
    const task = new ThrottledTask(work, 1000, 0);
    task.trigger();
    await vi.advanceTimersByTimeAsync(0);
    task.trigger();
    await vi.advanceTimersByTimeAsync(5000);
    expect(work).toHaveBeenCalledTimes(1);
    finish();
    await vi.advanceTimersByTimeAsync(0);
    expect(work).toHaveBeenCalledTimes(2);
});

it('does not run when stopped during the initial delay', async () => {
    const work = vi.fn(async () => undefined);
    const task = new ThrottledTask(work, 1000, 200);
    task.trigger();
    await vi.advanceTimersByTimeAsync(199);
    task.end();
    task.trigger();
    await vi.advanceTimersByTimeAsync(5000);
    expect(work).not.toHaveBeenCalled();
});
