import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { withQuery } from '../../api/client';
import { useCauses } from '../../api/explain';
import { useRejections } from '../../api/reports';
import { FactRow } from '../../part/FactRow';
import { Icon } from '../../part/Icon';
import { Page } from '../../part/Page';
import { Empty, Loading } from '../../part/Problem';
import { Status } from '../../part/Status';
import { Tabs } from '../../part/Tabs';
import { pathOf } from '../../route/address';
import { Link, useAddress, useDatacenter } from '../../route/router';
import { toRead, toReadInstances } from '../../session/permissions';
import { useDenial } from '../../session/usePermission';
import { settings } from '../../settings';
import { dashboardAddress } from '../../text/dashboard';
import { ServiceHistory } from '../history/ObjectHistory';
import { SuspectedTrial } from '../history/SuspectedTrial';
import { GATEWAY_TABS, MESH_TABS, type ServiceTab } from '../mesh/serviceTabs';
import { NotFound } from '../NotFound';
import { Candidates } from '../reports/Candidates';
import { ReportStatus } from '../reports/InstanceReports';
import { Rejections } from '../reports/Rejections';
import { Flapping, Protected } from './Badges';
import { dnsFact } from './dnsFact';
import { HealthPolicies } from './HealthPolicies';
import { InstanceList } from './InstanceList';
import { combinedHealth, instanceRow } from './instanceRows';
import { Metrics } from './metrics/Metrics';
import { NamedProblem } from './NamedProblem';
import { PartialResults } from './PartialResults';
import { ServiceTags, tagCounts } from './ServiceTags';
import { passingText, stateOf } from './serviceState';
import { useInstances } from './useInstances';

const COMMON_TABS: readonly ServiceTab[] = [
    { path: 'history', name: 'History', component: ServiceHistory },
    { path: 'policies', name: 'Policies', component: HealthPolicies },
];

const PARENT = { to: 'services', name: 'Services' };

/** A service with its instances and tags. */
export function Service(): JSX.Element {
    const dc = useDatacenter();
    const { segments } = useAddress();
    const [, name = '', tab = ''] = segments;
    const { value, isFiltered, isInMesh, error } = useInstances(name);
    const rows = useMemo(() => (value ?? []).map(instanceRow), [value]);
    const tags = useMemo(() => tagCounts(rows), [rows]);
    const failing = useMemo(() => rows.flatMap((row) => row.worst ?? []), [rows]);
    const causes = useCauses(withQuery('/v1/praetor/explain/health', { dc, service: name }), failing);
    const isOwn = ({ ServiceName }: { ServiceName: string }) => ServiceName.toLowerCase() === name.toLowerCase();
    const rejections = useRejections(dc).filter(isOwn);
    const state = stateOf(rows.map(combinedHealth));
    const isHidden =
        useDenial(value?.length === 0 ? [toRead('service', name), toRead('intention', name)] : []) !== undefined;
    const current = tab || 'instances';
    // A gateway without instances has no known kind, but its tab still shows its config entry.
    const gatewayTabs = GATEWAY_TABS.filter(({ kind, path }) => path === current || kind === value?.[0]?.Service.Kind);
    // Outside the mesh, these tabs appear only after a link to one of them.
    const meshTabs = isInMesh || MESH_TABS.some(({ path }) => path === current) ? MESH_TABS : [];
    const OtherTab = [...gatewayTabs, ...COMMON_TABS, ...meshTabs].find(({ path }) => path === current)?.component;
    if (OtherTab === undefined && current !== 'instances' && current !== 'tags') {
        return <NotFound />;
    }
    // History, intentions and routing also apply to a name without instances.
    const isGone = value?.length === 0 && (OtherTab === undefined || isHidden);
    return (
        <Page
            title={name}
            parent={PARENT}
            beside={
                rows.length > 0 && (
                    <>
                        <Status health={error || (isFiltered && state === 'passing') ? 'unknown' : state} />
                        {rows.some((row) => row.isFlapping) && <Flapping />}
                        {failing.length > 0 && <Protected service={name} />}
                        <ReportStatus reports={rejections} />
                    </>
                )
            }
            actions={<Dashboard datacenter={dc} name={name} />}
        >
            {error && <NamedProblem error={error} name={name} />}
            {value === undefined && !error && <Loading />}
            {isGone && <Gone name={name} isFiltered={isFiltered} />}
            {value && !isGone && (
                <>
                    {isFiltered && <PartialResults what="instances" />}
                    <FactRow
                        facts={[['Passing', passingText(rows.map(combinedHealth))], dnsFact('service', name, dc)]}
                    />
                    <Rejections reports={rejections} />
                    <Candidates only={({ Canaries }) => Canaries.some(isOwn)} />
                    {current === 'instances' && <SuspectedTrial failing={failing} causes={causes} />}
                    <Tabs
                        base={pathOf('services', name)}
                        current={current}
                        tabs={[
                            { path: 'instances', name: 'Instances', count: rows.length },
                            ...gatewayTabs,
                            { path: 'tags', name: 'Tags', count: tags.length },
                            ...COMMON_TABS,
                            ...meshTabs,
                        ]}
                    />
                    {OtherTab ? (
                        <OtherTab service={name} kind={rows[0]?.kind ?? ''} />
                    ) : current === 'tags' ? (
                        <ServiceTags service={name} tags={tags} total={rows.length} />
                    ) : (
                        <>
                            {settings.metricsProvider !== '' && <Metrics service={name} />}
                            <InstanceList rows={rows} causes={causes} />
                        </>
                    )}
                </>
            )}
        </Page>
    );
}

function Gone({ name, isFiltered }: { name: string; isFiltered: boolean | undefined }): JSX.Element {
    return (
        <Empty title="Service not found" reads={toReadInstances(name)} isFiltered={isFiltered}>
            <p>
                No instances are registered under this name. New instances appear here automatically.{' '}
                <Link to={pathOf('services', name, 'history')}>Show its history</Link>
            </p>
        </Empty>
    );
}

function Dashboard({ datacenter, name }: { datacenter: string; name: string }): JSX.Element | null {
    const address = dashboardAddress(settings.dashboards.service ?? '', {
        Datacenter: datacenter,
        'Service.Name': name,
        'Service.Namespace': 'default',
        'Service.Partition': 'default',
    });
    return address === undefined ? null : (
        <a class="button" href={address} target="_blank" rel="noreferrer">
            Dashboard
            <Icon name="link" size={15} />
        </a>
    );
}
