package dev.praetor.base.syntax;

import static java.util.Map.entry;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.xml.sax.Attributes;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.XMLReader;
import org.xml.sax.ext.Attributes2;
import org.xml.sax.ext.DefaultHandler2;

/**
 * Checks that XML is well-formed, with the JDK's parser. A document type is allowed, because Log4j's and MyBatis's files
 * have one, but nothing outside the value is read. Pure.
 */
final class XmlSyntax {

    static final int MAX_DEPTH = 1_000;

    /** Of entities and attributes. The parser's work for each reference and element grows with them. */
    static final int MAX_DECLARATIONS = 500;

    /** The references to declared entities, and also the attributes that get a default value. */
    static final int MAX_EXPANSIONS = 100_000;

    static final int MAX_ENTITY_CHARACTERS = 1_000_000;

    /** The JDK's defaults depend on its version and configuration, and reject some real files. */
    private static final Map<String, Integer> LIMITS = Map.of(
            "maxElementDepth", MAX_DEPTH,
            "entityExpansionLimit", MAX_EXPANSIONS,
            "totalEntitySizeLimit", MAX_ENTITY_CHARACTERS,
            "maxGeneralEntitySizeLimit", MAX_ENTITY_CHARACTERS,
            "maxParameterEntitySizeLimit", MAX_ENTITY_CHARACTERS,
            "entityReplacementLimit", MAX_ENTITY_CHARACTERS,
            "elementAttributeLimit", 10_000,
            "maxXMLNameLimit", 1_000);

    /** Starts the parser's message about any limit. */
    private static final String LIMIT = "JAXP0001";

    private static final String AMPERSAND = "write '&' as &amp;";
    private static final String UNDECLARED = "this entity is not declared";
    private static final Reasons REASONS = new Reasons(Map.ofEntries(
            entry(LIMIT, "the nesting, entities or attributes exceed a limit"),
            entry("Premature end", "expected a root element"),
            entry("Content is not allowed", "text is not allowed outside the root element"),
            entry("The markup in the document following", "only one root element is allowed"),
            entry("XML document structures", "the text ends before an element is closed"),
            entry("The element type", "this end tag does not match the open element"),
            entry("Element type", "expected an attribute, '>' or '/>'"),
            entry("Open quote", "an attribute's value needs quotes"),
            entry("Attribute name", "expected '=' after an attribute's name"),
            entry("Attribute \"", "this attribute is already set"),
            entry("The value of attribute", "an attribute's value is not closed, or contains '<'"),
            entry("The reference to entity", AMPERSAND),
            entry("The entity name", AMPERSAND),
            entry("The entity \"", UNDECLARED),
            entry("The string \"--\"", "a comment cannot contain '--'"),
            entry("The processing instruction target", "the XML declaration must be at the very start"),
            entry("Invalid byte", "the text is not UTF-8; save it as UTF-8, or declare its encoding")));

    /** Bounds what a document type adds. */
    private static final class Declarations extends DefaultHandler2 {

        private int declared;
        private int defaulted;
        private boolean areIncomplete;

        @Override
        public void internalEntityDecl(String name, String value) throws SAXException {
            require(++declared <= MAX_DECLARATIONS);
        }

        @Override
        public void attributeDecl(String element, String name, String type, String mode, String value)
                throws SAXException {
            require(++declared <= MAX_DECLARATIONS);
        }

        @Override
        public void externalEntityDecl(String name, String publicId, String systemId) {
            areIncomplete |= name.startsWith("%");
        }

        @Override
        public void startElement(String uri, String localName, String name, Attributes attributes) throws SAXException {
            for (int i = 0; i < attributes.getLength(); i++) {
                if (attributes instanceof Attributes2 known && !known.isSpecified(i)) {
                    require(++defaulted <= MAX_EXPANSIONS);
                }
            }
        }

        private static void require(boolean withinLimit) throws SAXException {
            if (!withinLimit) {
                throw new SAXParseException(LIMIT, null);
            }
        }
    }

    private XmlSyntax() {}

    static @Nullable SyntaxError check(String text) {
        return check(new InputSource(new StringReader(text)));
    }

    /** For a document that is not UTF-8, and must state its encoding. */
    static @Nullable SyntaxError check(byte[] encoded) {
        // The parser knows only some forms of UTF-32. No document in another encoding decodes as UTF-32.
        for (Charset utf32 : List.of(StandardCharsets.UTF_32BE, StandardCharsets.UTF_32LE)) {
            try {
                return check(utf32.newDecoder().decode(ByteBuffer.wrap(encoded)).toString());
            } catch (CharacterCodingException otherEncoding) {
                // Try the next.
            }
        }
        return check(new InputSource(new ByteArrayInputStream(encoded)));
    }

    private static @Nullable SyntaxError check(InputSource source) {
        Declarations declarations = new Declarations();
        XMLReader reader = reader(declarations);
        try {
            reader.parse(source);
            return null;
        } catch (SAXParseException invalid) {
            String reason = REASONS.of(String.valueOf(invalid.getMessage()));
            // A file that was not read may declare the entity.
            return reason.equals(UNDECLARED) && declarations.areIncomplete
                    ? null
                    : new SyntaxError(
                            Syntax.XML,
                            Math.max(1, invalid.getLineNumber()),
                            Math.max(1, invalid.getColumnNumber()),
                            reason);
        } catch (SAXException | IOException | RuntimeException invalid) {
            return new SyntaxError(Syntax.XML, 1, 1, "unknown encoding, or an invalid document type");
        }
    }

    private static XMLReader reader(Declarations handler) {
        try {
            XMLReader reader =
                    SAXParserFactory.newDefaultInstance().newSAXParser().getXMLReader();
            reader.setFeature("http://xml.org/sax/features/external-general-entities", false);
            reader.setFeature("http://xml.org/sax/features/external-parameter-entities", false);
            reader.setFeature("http://apache.org/xml/features/nonvalidating/load-external-dtd", false);
            reader.setProperty(XMLConstants.ACCESS_EXTERNAL_DTD, "");
            for (Map.Entry<String, Integer> limit : LIMITS.entrySet()) {
                reader.setProperty("jdk.xml." + limit.getKey(), limit.getValue().toString());
            }
            reader.setProperty("http://apache.org/xml/properties/locale", Locale.ROOT);
            reader.setProperty("http://xml.org/sax/properties/declaration-handler", handler);
            reader.setContentHandler(handler);
            // Without a handler, the parser prints its errors, which quote the value.
            reader.setErrorHandler(handler);
            return reader;
        } catch (ParserConfigurationException | SAXException unsupported) {
            throw new IllegalStateException("Cannot configure the JDK's XML parser", unsupported);
        }
    }
}
