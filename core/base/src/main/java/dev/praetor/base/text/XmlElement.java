package dev.praetor.base.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * An element of an XML response. Paths select direct children by name, in any namespace, so nested elements with the
 * same name do not match. Not thread-safe.
 */
public final class XmlElement {

    private final Element element;

    private XmlElement(Element element) {
        this.element = element;
    }

    /** Returns the root element. Rejects a document type, which could refer to files and other servers. */
    public static XmlElement parse(byte[] xml) throws IOException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            // Without a handler, the parser also prints its errors.
            builder.setErrorHandler(new DefaultHandler());
            return new XmlElement(builder.parse(new ByteArrayInputStream(xml)).getDocumentElement());
        } catch (SAXException malformed) {
            throw new IOException("invalid XML: " + malformed.getMessage(), malformed);
        } catch (ParserConfigurationException unsupported) {
            throw new IllegalStateException("Cannot configure the JDK's XML parser", unsupported);
        }
    }

    public String name() {
        return element.getLocalName();
    }

    public List<XmlElement> all(String... path) {
        List<XmlElement> found = List.of(this);
        for (String name : path) {
            found = found.stream()
                    .flatMap(parent -> parent.children(name).stream())
                    .toList();
        }
        return found;
    }

    /** Returns the text of the first match, or an empty string. Spaces are kept, because a tag's value can end in one. */
    public String text(String... path) {
        List<XmlElement> found = all(path);
        return found.isEmpty() ? "" : found.getFirst().element.getTextContent();
    }

    private List<XmlElement> children(String name) {
        List<XmlElement> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && name.equals(child.getLocalName())) {
                children.add(new XmlElement(child));
            }
        }
        return children;
    }
}
