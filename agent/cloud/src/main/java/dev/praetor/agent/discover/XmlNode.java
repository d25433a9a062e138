package dev.praetor.agent.discover;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of an EC2 response. Paths select direct children, so nested elements with the same name do not match. */
record XmlNode(Element element) {

    /** Parses a document without a DTD, and returns its root. */
    static XmlNode parse(byte[] xml) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            // Without a handler, the parser also prints its errors.
            builder.setErrorHandler(new DefaultHandler());
            return new XmlNode(builder.parse(new ByteArrayInputStream(xml)).getDocumentElement());
        } catch (ParserConfigurationException | SAXException malformed) {
            throw new IOException("invalid XML: " + malformed.getMessage(), malformed);
        }
    }

    List<XmlNode> all(String... path) {
        List<XmlNode> found = List.of(this);
        for (String name : path) {
            found = found.stream()
                    .flatMap(parent -> parent.children(name).stream())
                    .toList();
        }
        return found;
    }

    /** Returns the text of the first match, or an empty string. */
    String text(String... path) {
        List<XmlNode> found = all(path);
        return found.isEmpty() ? "" : found.getFirst().element.getTextContent().strip();
    }

    private List<XmlNode> children(String name) {
        List<XmlNode> children = new ArrayList<>();
        for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element named && named.getTagName().equals(name)) {
                children.add(new XmlNode(named));
            }
        }
        return children;
    }
}
