package dev.praetor.model.acl.rule;

import org.jspecify.annotations.Nullable;

/**
 * The built-in policy templates (http-api.md rows 34 to 36), ordered by ID. Their rules match Consul's.
 */
public enum PolicyTemplate {
    SERVICE(
            "builtin/service",
            3,
            """

            service "{{.Name}}" {
            \tpolicy = "write"
            }
            service "{{.Name}}-sidecar-proxy" {
            \tpolicy = "write"
            }
            service_prefix "" {
            \tpolicy = "read"
            }
            node_prefix "" {
            \tpolicy = "read"
            }\
            """,
            "Registers the named service and its sidecar proxy, and reads all services and nodes."),
    NODE("builtin/node", 4, """

        node "{{.Name}}" {
        \tpolicy = "write"
        }
        service_prefix "" {
        \tpolicy = "read"
        }\
        """, "Registers the named node, and reads all services."),
    DNS("builtin/dns", 5, """

        node_prefix "" {
        \tpolicy = "read"
        }
        service_prefix "" {
        \tpolicy = "read"
        }
        query_prefix "" {
        \tpolicy = "read"
        }\
        """, "Reads all nodes, services and prepared queries, as DNS lookups require."),
    NOMAD_SERVER(
            "builtin/nomad-server",
            6,
            """

            acl = "write"
            agent_prefix "" {
              policy = "read"
            }
            node_prefix "" {
              policy = "read"
            }
            service_prefix "" {
              policy = "write"
            }\
            """,
            "For Nomad servers: manages ACLs and services, and reads agents and nodes."),
    API_GATEWAY(
            "builtin/api-gateway",
            8,
            """
            mesh = "read"
            node_prefix "" {
            \tpolicy = "read"
            }
            service_prefix "" {
            \tpolicy = "read"
            }
            service "{{.Name}}" {
            \tpolicy = "write"
            }\
            """,
            "Registers the named API gateway, and reads mesh config, services and nodes."),
    NOMAD_CLIENT(
            "builtin/nomad-client", 9, """
                agent_prefix "" {
                  policy = "read"
                }
                node_prefix "" {
                  policy = "read"
                }
                service_prefix "" {
                  policy = "write"
                }
                key_prefix "" {
                  policy = "read"
                }\
                """, "For Nomad clients: manages services, and reads agents, nodes and keys.");

    private static final String VARIABLE = "{{.Name}}";

    /** The JSON schema for templates that have a variable. */
    private static final String SCHEMA = """
        {
        \t"type": "object",
        \t"properties": {
        \t\t"name": { "type": "string", "$ref": "#/definitions/min-length-one" }
        \t},
        \t"required": ["name"],
        \t"definitions": {
        \t\t"min-length-one": {
        \t\t\t\t"type": "string",
        \t\t\t\t"minLength": 1
        \t\t}
        \t}
        }\
        """;

    private final String templateName;
    private final int number;
    private final String template;
    private final String description;

    PolicyTemplate(String templateName, int number, String template, String description) {
        this.templateName = templateName;
        this.number = number;
        this.template = template;
        this.description = description;
    }

    /** Returns the template with this name, such as {@code builtin/dns}, or {@code null} if there is none. */
    public static @Nullable PolicyTemplate of(String templateName) {
        for (PolicyTemplate template : values()) {
            if (template.templateName.equals(templateName)) {
                return template;
            }
        }
        return null;
    }

    /** The name that requests and tokens use, such as {@code builtin/dns}. */
    public String templateName() {
        return templateName;
    }

    /** The {@code TemplateID} that tokens show. */
    public String id() {
        return "00000000-0000-0000-0000-00000000000" + number;
    }

    /** Returns the rules, with a placeholder for the name. */
    public String template() {
        return template;
    }

    public String description() {
        return description;
    }

    /** The JSON schema of its variables, empty when it has none. */
    public String schema() {
        return hasName() ? SCHEMA : "";
    }

    /** Returns whether the template has the {@code name} variable. */
    public boolean hasName() {
        return template.contains(VARIABLE);
    }
}
