package dev.praetor.agent.http.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.agent.config.RuntimeConfig;
import dev.praetor.agent.config.key.AclKeys;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class IndexHtmlTest {

    private static final String BUNDLED_HTML =
            "<base href=\"/ui/\"><meta name=\"praetor-settings\" content=\"{}\"> {{.ContentPath}}";

    private static String render(String hcl, String html) throws Exception {
        RuntimeConfig config = TestPage.config(hcl);
        byte[] rendered = new IndexHtml(config, config.ui(), config.get(AclKeys.ENABLED))
                .render(html.getBytes(StandardCharsets.UTF_8));
        return new String(rendered, StandardCharsets.UTF_8);
    }

    @Test
    void insertsBasePathAndSettings() throws Exception {
        String hcl = """
            node_name = "n1"
            acl { enabled = true }
            ui_config {
              content_path = "/x/"
              metrics_provider = "p"
              metrics_provider_options_json = "{\\"b\\": [1.50], \\"a\\": null}"
              metrics_provider_files = ["p.js"]
              metrics_proxy { base_url = "http://127.0.0.1:1" }
              dashboard_url_templates { service = "https://127.0.0.1/d/{{Service.Name}}" }
            }
            """;
        assertThat(render(hcl, BUNDLED_HTML).replace("&quot;", "'"))
                .isEqualTo("<base href=\"/x/\"><meta name=\"praetor-settings\" content=\"{'datacenter':'dc1',"
                        + "'primaryDatacenter':'dc1','node':'n1','dnsDomain':'consul.','version':'1.21.4','praetorVersion':'unknown','praetorCommit':'unknown','aclsEnabled':true,"
                        + "'metricsProvider':'p','metricsProviderOptions':{'a':null,'b':[1.50]},'metricsProxy':true,"
                        + "'providerScripts':true,'dashboards':{'service':'https://127.0.0.1/d/{{Service.Name}}'}}\">"
                        + " {{.ContentPath}}");
    }

    @Test
    void escapesMarkupInSettings() throws Exception {
        String hcl = "node_name = \"é\\\"><b>&amp;\" ui_config { dashboard_url_templates { service ="
                + " \"http://127.0.0.1/'\\\"></script>\" } }";
        String html = render(hcl, BUNDLED_HTML);
        assertThat(html)
                .contains("&quot;node&quot;:&quot;é\\&quot;\\u003e\\u003cb\\u003e\\u0026amp;&quot;")
                .contains("http://127.0.0.1/'\\&quot;\\u003e\\u003c/script\\u003e")
                .endsWith("\"> {{.ContentPath}}");
    }

    @Test
    void leavesAPageWithoutPlaceholdersUnchanged() throws Exception {
        String other = "<base href=\"/ui/\"> {{ message }} {{#if x}} é";
        assertThat(render("", other)).isEqualTo(other);
    }

    @Test
    void supportsNonUtf8Pages() throws Exception {
        byte[] latin = "é {{.LocalDatacenter}}".getBytes(StandardCharsets.ISO_8859_1);
        RuntimeConfig config = TestPage.config("");
        assertThat(new IndexHtml(config, config.ui(), config.get(AclKeys.ENABLED)).render(latin))
                .isEqualTo("é dc1".getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Uses the template syntax of Consul's index.html; the expected output was recorded from Consul 1.21.4. */
    @Test
    void rendersConsulsIndexTemplate() throws Exception {
        String template = """
            <link href="{{.ContentPath}}a.css">
            {{jsonEncode .}}
            {{if .ACLsEnabled}}acl{{end}}{{if .PeeringEnabled}}{{if .ACLsEnabled}}peers{{end}}{{end}}
            {{ range .ExtraScripts }} <script src="{{.}}"></script> {{ end }}
            """;
        String hcl = """
            acl { enabled = true }
            ui_config {
              metrics_provider_options_json = "{\\"a\\": [1,  2], \\"h\\": \\"<b>\\"}"
              metrics_provider_files = ["p.js"]
            }
            """;
        assertThat(render(hcl, template)).isEqualTo("""
            <link href="/ui/a.css">
            {
              "ACLsEnabled": true,
              "ContentPath": "/ui/",
              "ExtraScripts": [
                "/ui/assets/compiled-metrics-providers.js"
              ],
              "HCPEnabled": false,
              "LocalDatacenter": "dc1",
              "PeeringEnabled": true,
              "PrimaryDatacenter": "dc1",
              "UIConfig": {
                "dashboard_url_templates": null,
                "hcp_enabled": false,
                "metrics_provider": "",
                "metrics_provider_options": {
                  "a": [
                    1,
                    2
                  ],
                  "h": "\\u003cb\\u003e"
                },
                "metrics_proxy_enabled": false
              }
            }
            aclpeers
             <script src="/ui/assets/compiled-metrics-providers.js"></script>\s
            """);
        assertThat(render("", template)).doesNotContain("<script", "acl\n", "peers");
    }
}
