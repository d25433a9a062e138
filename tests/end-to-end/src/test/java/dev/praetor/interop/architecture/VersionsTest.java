package dev.praetor.interop.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.praetor.interop.agent.Executable;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** Checks the BOM, which has no parent and therefore declares its own version. */
final class VersionsTest {

    private static List<String> find(String pom, String path) throws Exception {
        Document document = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(Executable.root().resolve(pom).toFile());
        NodeList found =
                (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, document, XPathConstants.NODESET);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> found.item(i).getTextContent())
                .toList();
    }

    @Test
    void bomVersionMatchesTheProject() throws Exception {
        assertThat(find("sdk/bom/pom.xml", "/project/version")).isEqualTo(find("pom.xml", "/project/version"));
    }

    @Test
    void bomListsExistingModules() throws Exception {
        assertThat(find("sdk/bom/pom.xml", "//dependency/artifactId"))
                .isNotEmpty()
                .allSatisfy(artifact -> assertThat(
                                find(artifact.replace("praetor-", "sdk/") + "/pom.xml", "/project/artifactId"))
                        .containsExactly(artifact));
    }
}
