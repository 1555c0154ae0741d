import { listServedCertificates } from '../../model/services/served-certificates.ts';
import { Empty, Link } from '../components/basics.tsx';
import { Chart, Charts } from '../components/chart.tsx';
import { Faults } from '../components/findings.tsx';
import { Filter, Heading, Ranges } from '../components/heading.tsx';
import { Table } from '../components/table.tsx';
import type { View } from '../context.ts';
import {
  backendColumns,
  backendRows,
  certificateColumns,
  dnsRows,
  programRows,
  requestLines,
  serviceColumns,
  textOfBackend,
  textOfCertificate,
  textOfService,
} from '../tables/services.tsx';
import { sectionOf } from '../tabs.ts';

export const services: View = (page) => {
  const [programs, dns, backends] = [programRows(page), dnsRows(page), backendRows(page)];
  const body = (
    <>
      <Heading title="Services">
        <Filter hint="Name" />
        <Ranges dashboard={{ kind: backends.length > 0 ? 'balancer' : 'dns' }} />
      </Heading>
      <Faults of={(finding) => sectionOf(finding) === 'services'} />
      {programs.length + dns.length === 0 && (
        <Empty>
          No services found. Configure a dns, haproxy, nginx, nsd or unbound source to see them here. To test other
          services, use <Link to="probes">probes</Link>.
        </Empty>
      )}
      <Charts>
        <Chart title="Requests" lines={requestLines} />
      </Charts>
      <Table
        id="backends"
        title="Load balancer backends"
        rows={backends}
        columns={backendColumns(page)}
        textOf={textOfBackend}
      />
      <div class="columns">
        <Table title="Programs" rows={programs} columns={serviceColumns(page)} textOf={textOfService} />
        <Table id="dns" title="DNS queries" rows={dns} columns={serviceColumns(page)} textOf={textOfService} />
      </div>
      <Table
        id="certificates"
        title="Certificates"
        rows={listServedCertificates(page.facts)}
        columns={certificateColumns(page)}
        textOf={textOfCertificate}
      />
    </>
  );
  return { title: 'Services', section: 'services', body };
};
