import { useEffect, useState } from 'preact/hooks';
import { isUnsupported, withQuery } from './client';
import { useOptional } from './optional';
import { usePolled } from './usePolled';

/** What an instance has done with the keys under a prefix: /v1/praetor/config-reports. */
export interface Report {
    readonly Node: string;
    readonly ServiceID: string;
    readonly ServiceName: string;
    readonly Prefix: string;
    /** The index at which the instance read the prefix. */
    readonly Index: number;
    readonly Status: 'applied' | 'rejected' | 'restart-needed';
    readonly Reason: string;
    readonly Health: 'passing' | 'warning' | 'critical';
    /** Whether a key under the prefix has changed since `Index`. */
    readonly Pending: boolean;
    /** The ID of the candidate that the report is about. Absent or `none` for the stored keys. */
    readonly Candidate?: string;
    /** The `Index` of the first report in this run of rejections, and of the last one before it, if they are known. */
    readonly RejectedSince?: number;
    readonly AcceptedIndex?: number;
}

export type ReportQuery =
    | { readonly rejected: true }
    | { readonly key: string }
    | { readonly prefix: string }
    | { readonly node: string; readonly 'service-id': string };

/** The pages that show reports already have two blocking queries, so this polls. */
const POLL_SECONDS = 2;

const NONE: readonly never[] = [];

/** Follows the reports that cover a key, or those of an instance. There are none if they cannot be read. */
export function useReports(query: ReportQuery, dc: string, seconds = POLL_SECONDS): readonly Report[] {
    return useOptionalList(withQuery('/v1/praetor/config-reports', { ...query, dc }), seconds);
}

/** Polls a list, until the cluster turns out not to have it. */
export function useOptionalList<T>(path: string, seconds: number): readonly T[] {
    const [unavailable, setUnavailable] = useState<string | undefined>(undefined);
    const live = usePolled<readonly T[]>(unavailable === path ? undefined : path, seconds);
    const { error } = live;
    useEffect(() => {
        if (isUnsupported(error)) {
            setUnavailable(path);
        }
    }, [error, path]);
    return useOptional(live) ?? NONE;
}

const REJECTIONS_POLL_SECONDS = 5;

/** Whether an instance rejects the values that are stored now. */
export const isRejecting = ({ Status, Pending }: Report) => Status === 'rejected' && !Pending;

/** Follows the current rejections of a datacenter. */
export function useRejections(dc: string): readonly Report[] {
    return useReports({ rejected: true }, dc, REJECTIONS_POLL_SECONDS).filter(isRejecting);
}
