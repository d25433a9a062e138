package dev.praetor.agent.config;

/**
 * The fields of service and check definitions in configuration files. Agent settings are declared in the {@code key} package.
 * This is not a resource, because the JDK would open half of the jars to find it.
 *
 * <p>The types are bool, string, int, duration, strings and ints (lists), map (string to string), lists (string to strings),
 * any, {name} (an object defined by the section [name]), {name}[] (a list of such objects) and {name}{} (a map of such
 * objects). "old = new" declares an alias. A service's {locality} has the same fields as the agent's.
 */
final class DefinitionKeys {

    static final String TABLE = """
        [check]
        alias_node string
        alias_service string
        args strings
        body string
        deregister_critical_service_after duration
        deregistercriticalserviceafter = deregister_critical_service_after
        disable_redirects bool
        docker_container_id string
        dockercontainerid = docker_container_id
        expect_body string
        expect_status ints
        failures_before_critical int
        failures_before_warning int
        grpc string
        grpc_use_tls bool
        h2ping string
        h2ping_use_tls bool
        header lists
        http string
        id string
        interval duration
        max_lag duration
        method string
        name string
        notes string
        os_service string
        output_max_size int
        postgresql string
        role string
        scriptargs = args
        service_id string
        serviceid = service_id
        shell string
        status string
        success_before_passing int
        tcp string
        tcp_use_tls bool
        timeout duration
        tls_server_name string
        tls_skip_verify bool
        tlsskipverify = tls_skip_verify
        token string
        ttl duration
        udp string

        [service]
        address string
        check {check}
        checks {check}[]
        connect {service_connect}
        enable_tag_override bool
        id string
        kind string
        locality {locality}
        meta map
        name string
        port int
        ports {service_port}[]
        proxy {service_proxy}
        socket_path string
        tagged_addresses {service_address}{}
        tags strings
        token string
        weights {service_weights}

        [service_address]
        address string
        port int

        [service_port]
        default bool
        name string
        port int

        [service_weights]
        passing int
        warning int

        [service_connect]
        native bool
        sidecar_service {service}

        [service_proxy]
        config any
        destination_service_id string
        destination_service_name string
        expose {expose}
        local_service_address string
        local_service_port int
        local_service_socket_path string
        mesh_gateway {mesh_gateway}
        mode string
        transparent_proxy {transparent_proxy}
        upstreams {upstream}[]

        [expose]
        checks bool
        paths {expose_path}[]

        [expose_path]
        listener_port int
        local_path_port int
        path string
        protocol string

        [mesh_gateway]
        mode string

        [transparent_proxy]
        dialed_directly bool
        outbound_listener_port int

        [upstream]
        config any
        datacenter string
        destination_name string
        destination_namespace string
        destination_partition string
        destination_peer string
        destination_type string
        local_bind_address string
        local_bind_port int
        local_bind_socket_mode string
        local_bind_socket_path string
        mesh_gateway {mesh_gateway}
        """;

    private DefinitionKeys() {}
}
