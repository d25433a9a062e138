package dev.praetor.server.auth.method;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** An element of an XML response. Namespaces are ignored when matching names. */
record XmlElement(Element element) {

    /**
     * Returns the root element. Rejects DOCTYPE declarations, which could refer to files and other servers.
     *
     * @throws MethodException if the XML is malformed
     */
    static XmlElement parse(String text) throws MethodException {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            DocumentBuilder builder = factory.newDocumentBuilder();
            // The default handler prints to standard error.
            builder.setErrorHandler(new DefaultHandler());
            return new XmlElement(
                    builder.parse(new InputSource(new StringReader(text))).getDocumentElement());
        } catch (SAXParseException malformed) {
            throw new MethodException(
                    "XML syntax error on line " + malformed.getLineNumber() + ": " + malformed.getMessage());
        } catch (SAXException | IOException malformed) {
            throw new MethodException("XML syntax error: " + malformed.getMessage());
        } catch (ParserConfigurationException missing) {
            throw new IllegalStateException("the JDK's XML parser supports these features", missing);
        }
    }

    String name() {
        return element.getLocalName();
    }

    List<XmlElement> children(String name) {
        List<XmlElement> children = new ArrayList<>();
        for (Node node = element.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && name.equals(child.getLocalName())) {
                children.add(new XmlElement(child));
            }
        }
        return children;
    }

    /** Returns a child's text, or an empty string if there is no such child. */
    String text(String name) {
        List<XmlElement> children = children(name);
        return children.isEmpty() ? "" : children.getLast().element().getTextContent();
    }
}
