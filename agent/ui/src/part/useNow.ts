import { useEffect, useState } from 'preact/hooks';

/** The current time, updated every `seconds`, for text such as "for 3 min". */
export function useNow(seconds = 10): number {
    const [now, setNow] = useState(Date.now);
    useEffect(() => {
        const timer = setInterval(() => setNow(Date.now()), seconds * 1000);
        return () => clearInterval(timer);
    }, [seconds]);
    return now;
}
